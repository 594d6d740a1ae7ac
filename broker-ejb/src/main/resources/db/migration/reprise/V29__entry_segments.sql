-- Summaries of the rows of entry_block that a VPN reads only on demand [LOG.md L54].
CREATE TABLE entry_segment (
  vpn             VARCHAR(32) NOT NULL,
  first_commit_no BIGINT      NOT NULL,
  end_commit_no   BIGINT      NOT NULL,
  content         BLOB        NOT NULL,
  PRIMARY KEY (vpn, first_commit_no)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
