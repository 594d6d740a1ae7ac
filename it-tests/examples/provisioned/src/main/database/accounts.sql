-- The broker creates its own tables.
CREATE DATABASE IF NOT EXISTS reprise CHARACTER SET utf8mb4;
CREATE USER 'broker'@'%' IDENTIFIED BY 'change-me';
GRANT ALL PRIVILEGES ON reprise.* TO 'broker'@'%';

CREATE DATABASE IF NOT EXISTS shop CHARACTER SET utf8mb4;
CREATE USER 'shop'@'%' IDENTIFIED BY 'change-me-too';
GRANT SELECT, INSERT, DELETE ON shop.* TO 'shop'@'%';
-- For shared transactions
GRANT EXECUTE ON reprise.* TO 'shop'@'%';
