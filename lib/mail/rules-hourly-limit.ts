// In a file of its own, because a board imports it, and would get the translations of all texts in `rules.ts`.

/** How many emails an address gets under each `MailLimit`. */
export const maxMailsPerHour = 3
