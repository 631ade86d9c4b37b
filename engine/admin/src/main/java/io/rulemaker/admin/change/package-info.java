/** The pipeline for all changes: authorize, edit, validate, simulate or commit, and wait. */
package io.rulemaker.admin.change;
