package io.reprise.broker.model.management;

import java.time.Instant;

/**
 * The current status of a flow. The counters start when it binds.
 *
 * @param id the flow's number on the endpoint, assigned in bind order since this broker began serving the VPN
 * @param clientName the consumer's display name
 * @param clientUsername the consumer's username; empty if unknown
 * @param active whether it receives messages; on an exclusive endpoint the other flows stand by
 * @param bound when it was bound
 * @param selector its message selector; empty for all messages
 * @param sessions its open sessions
 * @param prefetch the prefetch limit of each session; 0 if disabled
 * @param maxUnacked the limit on its unacknowledged messages
 * @param bufferedMsgCount messages prefetched but not yet passed to the application
 * @param unackedMsgCount messages taken for or passed to the application, but not settled
 * @param presentedMsgs messages passed to the application
 * @param redeliveredMsgs redeliveries among {@code presentedMsgs}
 * @param acknowledgedMsgs messages acknowledged, including those in a prepared branch
 */
public record FlowView(
        long id,
        String clientName,
        String clientUsername,
        boolean active,
        Instant bound,
        String selector,
        int sessions,
        int prefetch,
        long maxUnacked,
        int bufferedMsgCount,
        int unackedMsgCount,
        long presentedMsgs,
        long redeliveredMsgs,
        long acknowledgedMsgs) {}
