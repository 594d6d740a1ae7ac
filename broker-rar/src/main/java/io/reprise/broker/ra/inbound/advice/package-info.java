/**
 * The items of the production checklist that concern beans. They only read the activations, on the thread that runs the checklist.
 */
@NullMarked
package io.reprise.broker.ra.inbound.advice;

import org.jspecify.annotations.NullMarked;
