/**
 * The leader's controller, a pure state machine that turns events into effects without using a
 * clock, threads or I/O.
 */
@NullMarked
package io.rulemaker.controller;

import org.jspecify.annotations.NullMarked;
