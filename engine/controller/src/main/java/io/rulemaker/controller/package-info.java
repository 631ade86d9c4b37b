/**
 * The leader's controller, a pure state machine that turns events into effects without using a
 * clock, threads or I/O.
 */
package io.rulemaker.controller;
