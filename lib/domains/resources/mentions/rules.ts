/** The `rank` of the "LibraryKey" rows for a resource's former title or URL, which another resource may take over. */
export const formerKeyRank = 4

/** The `rank` of the "LibraryKey" rows for the title and URL of a resource that was merged into another. */
export const mergedKeyRank = 5
