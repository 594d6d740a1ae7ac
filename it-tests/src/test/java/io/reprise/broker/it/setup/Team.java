package io.reprise.broker.it.setup;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.suite.RepriseClient;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The teams of docs/production.md. Each has a user who administers only its VPN. */
enum Team {
    SHOP("default", "orders", "sam", ShopTeamBean.class),
    HR("hr", "hires", "hanna", HrTeamBean.class);

    final String vpn;
    final String queue;
    final String user;
    final Class<?> bean;

    Team(String vpn, String queue, String user, Class<?> bean) {
        this.vpn = vpn;
        this.queue = queue;
        this.user = user;
        this.bean = bean;
    }

    /** Also the name of its schema and database user. */
    String application() {
        return name().toLowerCase(Locale.ROOT);
    }

    Cli cli() {
        return Cli.at(ShippedServer.HTTP_URI, user, Installation.PASSWORD);
    }

    /** Runs a command in its own VPN. */
    Cli.Result run(String command) {
        return cli().run(command + " --vpn " + vpn);
    }

    RepriseClient broker() {
        return Installation.client().ofVpn(vpn);
    }

    String item(int number) {
        return application() + "-" + number;
    }

    List<String> items(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::item).toList();
    }
}
