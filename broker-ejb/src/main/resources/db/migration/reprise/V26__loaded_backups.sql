-- The backup that was last loaded into each application's schema. The files of 'reprise restore-point backup' write it, and a recovery
-- deletes the rows that it has checked.
CREATE TABLE loaded_backup (
    schema_name VARCHAR(64)  NOT NULL,
    backup_id   VARCHAR(200) NOT NULL,
    PRIMARY KEY (schema_name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
