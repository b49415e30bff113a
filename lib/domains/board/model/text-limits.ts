/** The most characters of each text. The browser checks them too, and can't import the schema. */
export const TEXT_LIMITS = { title: 140, details: 2_000, note: 500 } as const
