package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.vpn.Broker;
import jakarta.json.JsonObject;
import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of an upgrade's plan that concerns format levels at which this release does not run (docs/upgrading.md). */
record LevelPlan(ServerTarget target, ServerState state, Administrator administrator) {
    private static final String STEP = "Upgrade";
    private static final int LEVEL = 5;
    private static final String RELEASE = "1.3";
    private static final String FINALIZE = "finalize the upgrade to " + RELEASE + " (format level " + LEVEL + ")";
    private static final String WAY_BACK = ". After that, only a backup leads back to a release before " + RELEASE;
    private static final Pattern MINOR_RELEASE = Pattern.compile("\\d+\\.\\d+");

    /** Whether holding the level keeps a way back. An older broker's level is raised anyway, and a newer one has this release's. */
    boolean holdingKeepsAWayBack() {
        return compareWithPrevious() == 0;
    }

    /** The earliest releases did not record their version. */
    private int compareWithPrevious() {
        Matcher release = MINOR_RELEASE.matcher(state.broker().brokerVersion());
        return release.lookingAt() ? Version.parse(release.group()).compareTo(Version.parse(RELEASE)) : -1;
    }

    /** Reports the plan, and returns whether {@link #finalizePrevious} must precede the deployment. */
    boolean report() {
        int age = compareWithPrevious();
        if (age < 0) {
            target.report(
                    STEP,
                    "needs all other servers of this database stopped, and raises it to format level " + LEVEL
                            + " at least" + WAY_BACK);
        }
        if (age != 0) {
            return false;
        }
        int level = runningLevel();
        if (level == 0) {
            target.report(
                    STEP,
                    "cannot ask the broker for its format level. If that is below " + LEVEL
                            + ", the first start raises it, or waits for 'reprise upgrade finalize' on a running server"
                            + WAY_BACK);
        } else if (level < LEVEL && state.isClusterNode()) {
            return target.begin(STEP, "first " + FINALIZE + WAY_BACK);
        } else if (level < LEVEL) {
            target.begin(STEP, FINALIZE + " at the start, once no other server is active" + WAY_BACK);
        }
        return false;
    }

    /** Returns 0 if the broker cannot be asked. */
    private int runningLevel() {
        if (target.runningAt().isEmpty() || !state.hasHttpListener()) {
            return 0;
        }
        try (BrokerHttp http = connect()) {
            return new Semp(http, Broker.DEFAULT_VPN).formatLevel();
        } catch (CommandFailure unavailable) {
            // The installation may be what repairs the broker, or adds the user.
            target.report("Warning", "cannot read the nodes: " + unavailable.getMessage());
            return 0;
        }
    }

    /** The deployed broker does it, because only a member of the cluster knows the other nodes' releases. */
    void finalizePrevious() {
        try (BrokerHttp http = connect()) {
            JsonObject result = new Semp(http, Broker.DEFAULT_VPN).globalAction("/finalizeUpgrade");
            target.report(STEP, "the database is at format level " + Fields.text(result, "formatLevel"));
        } catch (CommandFailure failure) {
            throw failure.followedBy(
                    "The broker was not replaced. To upgrade without this step, stop all nodes first.");
        }
    }

    private BrokerHttp connect() {
        return administrator.connectTo(target.runningAt().orElseThrow());
    }
}
