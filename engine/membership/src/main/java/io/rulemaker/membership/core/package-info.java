/** What every member has in any state: its identity, disk, view, quorum rules and watchdog. */
package io.rulemaker.membership.core;
