/** The tool that reads and changes tickets. */
package io.rulemaker.tools.ticket;
