/** The status of a running cluster, and its text, JSON and XML forms. */
package io.rulemaker.admin.status;
