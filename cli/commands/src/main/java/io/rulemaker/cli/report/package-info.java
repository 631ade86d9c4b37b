/** Reports on clusters and decisions, shared by the commands for files and for live clusters. */
package io.rulemaker.cli.report;
