/** The commands that create, join, leave, adopt, back up and restore a cluster. */
package io.rulemaker.cli.cluster;
