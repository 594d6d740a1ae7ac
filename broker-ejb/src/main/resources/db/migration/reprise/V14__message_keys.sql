-- The checkpoint of message keys: groups, last-value and schedule keys, duplicate ids and withdrawn messages.
-- From this version on, the messages in log_entry and prepared_branch may have keys.
CREATE TABLE key_block (
  vpn         VARCHAR(32) NOT NULL,
  kind        INT         NOT NULL,
  endpoint_id BIGINT      NOT NULL,
  generation  INT         NOT NULL,
  base        BIGINT      NOT NULL,
  content     BLOB        NOT NULL,
  PRIMARY KEY (vpn, kind, endpoint_id, generation, base)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
