/** An access token as listed for organizers. It never includes the token itself. */
export type TokenView = { id: string; name: string; owner: string; createdAt: Date; usedAt: Date | null }

export const maxTokensPerPerson = 50
