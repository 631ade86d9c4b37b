/** Emulates the queries that pcs and crmsh run against Pacemaker's daemon executables. */
package io.rulemaker.tools.daemon;
