import type { LineView } from '#domains/board/view/view'

/** Reads the owner and due date from a note's form. Only notes of the kind "action" have these fields. */
export function readActionOwnerAndDueDate(data: FormData): Pick<LineView, 'ownerId' | 'due'> {
  const ownerId = data.get('ownerId')
  const due = data.get('due')
  return {
    ...(typeof ownerId === 'string' && ownerId !== '' && { ownerId }),
    ...(typeof due === 'string' && due !== '' && { due }),
  }
}
