-- Recoveries of applications' databases.
CREATE TABLE recovery (
    vpn         VARCHAR(32) NOT NULL,
    recovery_id BIGINT      NOT NULL,
    content     LONGBLOB    NOT NULL,
    PRIMARY KEY (vpn, recovery_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
