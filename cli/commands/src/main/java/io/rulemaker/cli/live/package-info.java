/** Commands that inspect and change the running cluster through one of its members. */
package io.rulemaker.cli.live;
