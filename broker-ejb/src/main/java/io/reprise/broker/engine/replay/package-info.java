/** The Replay singleton and the replay log. Behind it, {@code recovery} builds on {@code point}, and both build on {@code feed}. */
@NullMarked
package io.reprise.broker.engine.replay;

import org.jspecify.annotations.NullMarked;
