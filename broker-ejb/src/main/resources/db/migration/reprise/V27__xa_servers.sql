-- The servers whose transaction logs may hold an unfinished commit of a VPN. Each server writes and deletes its own rows.
CREATE TABLE xa_server (
    transaction_node_id VARCHAR(64)  NOT NULL,
    vpn                 VARCHAR(32)  NOT NULL,
    node                TEXT         NOT NULL,
    PRIMARY KEY (transaction_node_id, vpn)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
