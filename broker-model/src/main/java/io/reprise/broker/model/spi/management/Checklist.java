package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects advice from the modules of one server. It is worked out for each request, and never stored. Thread-safe. */
public final class Checklist {
    private static final System.Logger LOG = SafeLogger.of(Checklist.class);

    private final Map<String, Check> checks = new ConcurrentSkipListMap<>();

    private final Map<String, Check> vpnChecks = new ConcurrentSkipListMap<>();

    public record Advice(AdviceCode code, String subject, String detail) {}

    public interface Report {
        void add(AdviceCode code, String subject, String detail);
    }

    /** Reports on the server, or on the given VPN. It may block, and must change nothing. */
    public interface Check {
        void run(String vpnName, Report report) throws Exception;
    }

    public static Checklist of(BrokerSpi broker) {
        return broker.shared(Checklist.class, Checklist::new);
    }

    /** Adds the check of an area, such as {@code database}, or replaces it. */
    public void register(String area, Check check) {
        checks.put(area, check);
    }

    /** Like {@link #register}, for a check that says nothing of the server or of other VPNs. */
    public void registerForVpn(String area, Check check) {
        register(area, check);
        vpnChecks.put(area, check);
    }

    /** Returns the advice that a user with a role for only this VPN may see. */
    public Set<Advice> runForVpn(String vpnName) {
        return run(vpnChecks, vpnName);
    }

    /** A check that fails is reported too, so that an empty result always means that all have passed. */
    public Set<Advice> run(String vpnName) {
        return run(checks, vpnName);
    }

    private static Set<Advice> run(Map<String, Check> checks, String vpnName) {
        Set<Advice> advice = new LinkedHashSet<>();
        Report report = (code, subject, detail) -> advice.add(new Advice(code, subject, detail));
        checks.forEach((area, check) -> {
            try {
                check.run(vpnName, report);
            } catch (Exception e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot check the " + area, e);
                report.add(
                        AdviceCode.NOT_CHECKED,
                        area,
                        e instanceof BrokerException known ? known.code().slug() : e.toString());
            }
        });
        return advice;
    }
}
