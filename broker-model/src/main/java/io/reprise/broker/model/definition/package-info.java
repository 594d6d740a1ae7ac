/**
 * The definitions document, which holds the configuration of VPNs: its model, reader, writer and import plan. See
 * docs/definitions.md.
 */
@NullMarked
package io.reprise.broker.model.definition;

import org.jspecify.annotations.NullMarked;
