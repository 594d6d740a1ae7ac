-- When each endpoint acknowledged each message, in blocks of consecutive commits.
CREATE TABLE ack_block (
  vpn             VARCHAR(32) NOT NULL,
  start_offset    BIGINT      NOT NULL,
  first_commit_no BIGINT      NOT NULL,
  first_time      BIGINT      NOT NULL,
  last_commit_no  BIGINT      NOT NULL,
  last_time       BIGINT      NOT NULL,
  highest_msg_id  BIGINT      NOT NULL,
  content         LONGBLOB    NOT NULL,
  PRIMARY KEY (vpn, start_offset)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
