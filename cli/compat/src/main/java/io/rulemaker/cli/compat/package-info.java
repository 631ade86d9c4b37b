/** Translates the command lines of crm, pcs and Pacemaker's tools to Rulemaker commands. */
package io.rulemaker.cli.compat;
