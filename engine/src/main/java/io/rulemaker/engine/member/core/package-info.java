/** The state that every member has, leader or not: its disk, reports, watchdog and view. */
package io.rulemaker.engine.member.core;
