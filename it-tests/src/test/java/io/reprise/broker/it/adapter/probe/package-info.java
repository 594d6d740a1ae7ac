/**
 * The applications that integration tests deploy: beans that follow the instructions in their messages, and servlets
 * that report what the beans received.
 */
package io.reprise.broker.it.adapter.probe;
