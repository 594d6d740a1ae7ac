/** The language of message selectors [JMS 3.1 §3.8], shared by the engine and by the validation of activations. */
@NullMarked
package io.reprise.broker.model.selector;

import org.jspecify.annotations.NullMarked;
