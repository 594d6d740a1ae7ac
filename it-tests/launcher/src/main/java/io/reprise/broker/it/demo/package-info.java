/**
 * The demonstration. {@code demo.war} is a standard Jakarta EE application that publishes a week of earthquakes to topics and
 * consumes from two queues that it defines. {@code late.war} adds a bean that uses Reprise's activation properties for replay.
 */
@NullMarked
package io.reprise.broker.it.demo;

import org.jspecify.annotations.NullMarked;
