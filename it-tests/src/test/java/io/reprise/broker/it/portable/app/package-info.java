/** Ordinary applications that use no class, name or property of either broker. */
@NullMarked
package io.reprise.broker.it.portable.app;

import org.jspecify.annotations.NullMarked;
