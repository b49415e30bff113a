/** A version in the list. `isAutosave` marks what the reader typed and did not save. */
export type VersionItem = { id: string; savedAt: string; author: string | null; isAutosave: boolean }

/** What an editor form needs for autosaves and earlier versions. */
export type TextHistory = {
  /** A new id for the autosaves of this form. */
  formId: string
  /** Latest first. */
  versions: VersionItem[]
  /** The unsaved text that the editor resumes, and the revision that it was based on. */
  resumed: { id: string; markdown: string; revision: number; savedAt: string } | null
  timeZone: string
}

/** Lines of a comparison. `marked` pieces are the words that differ. A `gap` stands for unchanged lines. */
export type DiffBlock = { kind: 'same' | 'removed' | 'added' | 'gap'; pieces: { text: string; marked: boolean }[] }
