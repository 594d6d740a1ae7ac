-- One row for each format level that has been finalized, written after the level's last migration. Without a row, the level is 1.
-- Brokers of level 1 refuse the schema as soon as this migration is recorded.
CREATE TABLE format_level (
  level     INT       NOT NULL,
  finalized TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (level)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
