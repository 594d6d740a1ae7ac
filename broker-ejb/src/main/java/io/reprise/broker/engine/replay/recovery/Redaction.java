package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.ApplicationBean;
import io.reprise.broker.model.replay.RecoveryRisk;
import java.util.List;

/**
 * Removes other teams' applications from what a caller reads of a recovery. It works on the stored texts, because the recovery may have
 * been run by the server's administrator. Can block on the other nodes.
 */
record Redaction(ApplicationAccess access) {
    private static final String HINT = " A user with a role for the whole server can read the details.";

    StoredRecovery of(StoredRecovery recovery) {
        FreshStart start = recovery.freshStart();
        StoredRecovery.Progress progress = recovery.progress();
        return recovery.with(
                        start.isPending() && !allowsAll(start.applications())
                                ? start.waitingFor("Waiting for an application." + HINT)
                                : start)
                .with(
                        progress.replacingRisks(of(progress.risks(), start.applications())),
                        recovery.commits().last());
    }

    /** Leaves one risk of each kind in place of the hidden ones. */
    List<RecoveryRisk> of(List<RecoveryRisk> risks, List<String> restarted) {
        return risks.stream()
                .map(risk -> isVisible(risk, restarted) ? risk : hidden(risk.kind()))
                .distinct()
                .toList();
    }

    private boolean isVisible(RecoveryRisk risk, List<String> restarted) {
        return switch (risk.kind()) {
            case NOT_RESTARTED -> isEndpoint(risk.subject()) ? allowsAll(restarted) : access.allows(risk.subject());
            case NOT_STOPPED -> access.allows(risk.subject());
            case UNRECOVERED_BEAN -> access.allows(ApplicationBean.applicationIn(risk.subject()));
            case UNVERIFIED_BACKUP, UNCONTROLLED_ORDER, UNCONTROLLED_SENDS, UNCHECKED_WORK -> true;
        };
    }

    private static boolean isEndpoint(String subject) {
        return subject.matches("(queue|topic endpoint) '.*'");
    }

    private boolean allowsAll(List<String> applications) {
        return applications.stream().allMatch(access::allows);
    }

    private static RecoveryRisk hidden(RecoveryRisk.Kind kind) {
        return new RecoveryRisk(
                kind,
                ApplicationAccess.HIDDEN,
                "An application that your roles do not cover "
                        + (kind == RecoveryRisk.Kind.UNRECOVERED_BEAN
                                ? "may lose its rows since the backup."
                                : "may work with data from before the restore.")
                        + HINT);
    }
}
