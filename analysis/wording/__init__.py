"""The words that answers, tables and charts share: labels, phrases for differences, settings and limits."""
