/** An application that reports what it observes of its broker, and asserts nothing. {@code Comparison} checks the reports. */
package io.reprise.broker.it.portable.comparison;
