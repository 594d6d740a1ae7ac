package io.reprise.broker.it.suite;

import io.reprise.broker.it.adapter.probe.GuardedBean;
import io.reprise.broker.it.server.ApplicationUser;
import java.util.List;

/** The users of the test servers: one per role and named after it, and {@code guest}, who has no role of the broker. */
public final class SuiteUsers {
    /** May configure, operate, monitor, send and receive. */
    public static final ApplicationUser SUITE = ApplicationUser.withGeneratedPassword(
            "suite", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");

    /** May operate and browse, as someone on call does. */
    public static final ApplicationUser SUPPORT =
            ApplicationUser.withGeneratedPassword("support", "reprise-operator", "reprise-browse");

    /** May only send and receive. */
    public static final ApplicationUser CLIENT = ApplicationUser.withGeneratedPassword("client", "reprise-client");

    /** May only monitor. */
    public static final ApplicationUser MONITOR = ApplicationUser.withGeneratedPassword("monitor", "reprise-monitor");

    static final List<ApplicationUser> ALL = List.of(
            SUITE,
            ApplicationUser.withGeneratedPassword("admin", "reprise-admin"),
            ApplicationUser.withGeneratedPassword("operator", "reprise-operator"),
            MONITOR,
            CLIENT,
            ApplicationUser.withGeneratedPassword("browse", "reprise-browse"),
            SUPPORT,
            ApplicationUser.withGeneratedPassword("guest", "guests"),
            new ApplicationUser(GuardedBean.USER, GuardedBean.PASSWORD, List.of("reprise-client")));

    private SuiteUsers() {}

    public static String password(String user) {
        return ALL.stream()
                .filter(each -> each.name().equals(user))
                .findFirst()
                .orElseThrow()
                .password();
    }
}
