/** The annotations and the client for an application's JUnit 5 and Arquillian tests; see docs/testing.md. */
@NullMarked
package io.reprise.broker.it.junit;

import org.jspecify.annotations.NullMarked;
