'use client'

import type { ComponentProps, ReactNode } from 'react'
import { deleteAllDrafts } from './form-draft-storage.ts'

/** A form whose route forgets this browser's people. It deletes what the tab keeps of them, such as a link to the call. */
export function ForgetBrowserForm(props: ComponentProps<'form'>): ReactNode {
  return <form method="post" onSubmit={deleteAllDrafts} {...props} />
}
