/**
 * Text and XML reports for operators: status, transition summary and scores (specification chapter
 * 09).
 */
package io.rulemaker.analysis.report;
