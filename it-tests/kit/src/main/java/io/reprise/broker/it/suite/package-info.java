/** The Arquillian kit, for this project's suites and those of applications: server setup and test clients. */
@NullMarked
package io.reprise.broker.it.suite;

import org.jspecify.annotations.NullMarked;
