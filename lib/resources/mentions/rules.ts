/** The rank in the table LibraryKey of a title or URL that a resource once had. Another resource can take it. */
export const formerRank = 4

/** The rank of the title and URL of a resource that was merged into another. */
export const mergedRank = 5
