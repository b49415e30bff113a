// In a file of its own, because a board imports it, and would get the translations of all texts in `rules.ts`.

/**
 * How many emails an address gets under each `MailLimit`. Pages name this limit to everyone, not only when it is reached,
 * so that they don't reveal whether an address has had emails.
 */
export const maxMailsPerHour = 3
