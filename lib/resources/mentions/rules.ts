/** The "LibraryKey" rank of a resource's former title or URL. Another resource can take over such a key. */
export const formerRank = 4

/** The "LibraryKey" rank of the title and URL of a resource that was merged into another. */
export const mergedRank = 5
