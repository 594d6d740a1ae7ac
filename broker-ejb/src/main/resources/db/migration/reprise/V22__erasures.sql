-- The running erasure jobs, and the results of the latest finished ones.
CREATE TABLE erasure (
  vpn     VARCHAR(32) NOT NULL,
  job_id  VARCHAR(36) NOT NULL,
  content LONGBLOB    NOT NULL,
  PRIMARY KEY (vpn, job_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
