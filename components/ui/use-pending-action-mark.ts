import { useFormStatus } from 'react-dom'

/** Props for a submit button. They tell lib/http/second-press-script.ts that its form's server action is pending. */
export function usePendingActionMark(): { 'data-action-pending'?: true } {
  return useFormStatus().pending ? { 'data-action-pending': true } : {}
}
