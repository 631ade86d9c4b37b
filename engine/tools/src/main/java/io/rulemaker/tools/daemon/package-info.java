/** The queries that pcs and crmsh send to the programs of Pacemaker's daemons. */
package io.rulemaker.tools.daemon;
