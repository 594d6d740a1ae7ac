-- The checkpoint of MQTT sessions: owner, expiry, will, subscriptions and packet identifiers.
CREATE TABLE client_session (
  vpn        VARCHAR(32)  NOT NULL,
  session_id VARCHAR(256) NOT NULL,
  content    MEDIUMBLOB   NOT NULL,
  PRIMARY KEY (vpn, session_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
