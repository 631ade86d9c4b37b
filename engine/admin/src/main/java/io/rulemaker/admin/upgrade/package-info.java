/** The upgrade of a running cluster to the release that its hosts have installed. */
package io.rulemaker.admin.upgrade;
