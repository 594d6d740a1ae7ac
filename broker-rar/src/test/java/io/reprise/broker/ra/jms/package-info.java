/** Tests of the Jakarta Messaging API on an in-memory broker. */
package io.reprise.broker.ra.jms;
