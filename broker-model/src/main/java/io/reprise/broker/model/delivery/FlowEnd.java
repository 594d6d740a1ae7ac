package io.reprise.broker.model.delivery;

import io.reprise.broker.model.error.ErrorCode;

/**
 * Why the broker ended a flow.
 *
 * @param code for example {@code ENDPOINT_DELETED}, {@code ACCESS_DENIED} if the client lost its permission, or
 *     {@code VPN_DOWN}
 * @param reason the explanation for the client
 */
public record FlowEnd(ErrorCode code, String reason) {}
