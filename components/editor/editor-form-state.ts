import type { Root } from 'hast'
import type { FormState } from '#components/ui/form/form-state.ts'
import type { DiffBlock, VersionItem } from '#domains/site/rules-text-versions'

/** What the server returns to the editor of notes or a library page. A successful save redirects instead. */
export type TextFormState = FormState & {
  /** The rendered preview, for browsers without JavaScript. */
  preview?: Root
  /** The earlier version that the user chose to compare, and the changes that restoring it would make. */
  compared?: { version: VersionItem; changes: DiffBlock[] }
  isRestored?: boolean
  /** The field in which Use my version has replaced lines. */
  usedMineIn?: string
  /** The changes that someone else saved in the meantime. They are already merged into `values`. */
  theirChanges?: DiffBlock[]
}

export type TextFormAction = (before: TextFormState, form: FormData) => Promise<TextFormState>
