-- Named positions in the record of acknowledgements.
CREATE TABLE restore_point (
  vpn     VARCHAR(32)  NOT NULL,
  name    VARCHAR(100) NOT NULL,
  content LONGBLOB     NOT NULL,
  PRIMARY KEY (vpn, name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
