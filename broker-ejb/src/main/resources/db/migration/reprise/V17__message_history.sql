-- Message histories, in blocks of consecutive commits.
-- From this version on, a log entry may have an effect with notes for them.
CREATE TABLE message_history (
  vpn            VARCHAR(32) NOT NULL,
  start_offset   BIGINT      NOT NULL,
  end_offset     BIGINT      NOT NULL,
  last_commit_no BIGINT      NOT NULL,
  last_time      BIGINT      NOT NULL,
  id_hashes      LONGBLOB    NOT NULL,
  content        LONGBLOB    NOT NULL,
  PRIMARY KEY (vpn, start_offset)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
