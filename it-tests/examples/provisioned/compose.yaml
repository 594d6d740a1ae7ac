# One server and its database, for your own machine: mvn package && docker compose up --build
services:
  mariadb:
    image: docker.io/library/mariadb:11.4
    command: [--innodb-log-file-size=1G, --max-allowed-packet=64M]
    environment:
      MARIADB_RANDOM_ROOT_PASSWORD: "yes"
      MARIADB_DATABASE: shop
    volumes:
      - ./src/main/database:/docker-entrypoint-initdb.d:ro,z
      - database:/var/lib/mysql
    healthcheck:
      test: [CMD, healthcheck.sh, --connect, --innodb_initialized]
      interval: 3s
      retries: 40

  shop:
    build:
      context: .
      dockerfile: Containerfile
    hostname: shop
    depends_on:
      mariadb:
        condition: service_healthy
    environment:
      REPRISE_DB_URL: jdbc:mariadb://mariadb/reprise?useServerPrepStmts=true&tcpKeepAlive=true&socketTimeout=30000&connectTimeout=10000
      REPRISE_DB_USER: broker
      REPRISE_DB_PASSWORD: change-me
      REPRISE_ADMIN_PASSWORD: secret
      REPRISE_WIRE_AMQP_ENABLED: "true"
      REPRISE_WIRE_ADDRESS: 0.0.0.0
      REPRISE_WIRE_ALLOWPLAINTEXT: "true"
      SHOP_DB_URL: jdbc:mariadb://mariadb/shop
      SHOP_DB_PASSWORD: change-me-too
      JBOSS_TX_NODE_ID: shop
    ports:
      - 127.0.0.1:8080:8080
      - 127.0.0.1:5672:5672
    volumes:
      - transactions:/opt/server/standalone/data
    mem_limit: 2g
    stop_grace_period: 90s

volumes:
  database:
  transactions:
