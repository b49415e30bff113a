import type { ReactNode } from 'react'
import { EditorActionsProvider } from '#components/editor/editor-actions.tsx'
import { Toaster } from '#components/ui/toaster.tsx'
import { autosave, findLinks, preview, upload } from './editor-actions.ts'

/** Pages render their own navigation, with `OrganizePage` or `OrganizeEventLayout`. */
export default function Layout({ children }: { children: ReactNode }): ReactNode {
  return (
    <>
      <EditorActionsProvider actions={{ autosave, findLinks, preview, upload }}>{children}</EditorActionsProvider>
      <Toaster />
    </>
  )
}
