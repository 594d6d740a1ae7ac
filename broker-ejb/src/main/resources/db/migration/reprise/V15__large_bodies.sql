-- From this version on, a message can refer to a large body that has an upload of its own in body_chunk.
-- No table changes. The version keeps an older broker, which would delete those uploads, from opening the schema.
DO 0;
