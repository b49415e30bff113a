import { paths } from '#lib/paths'

// Not translated: a selector.
const textFields = 'textarea, input:not([type]), input[type=text], input[type=url]'

/** The sign-in that returns to this page. */
export function signInPathOfPage(): string {
  return paths.signIn(location.pathname + location.search + location.hash)
}

/** Leaves for the sign-in, unless someone is in the middle of a text. */
export function leadToSignInUnlessTyping(): void {
  const fields = [...document.querySelectorAll<HTMLInputElement | HTMLTextAreaElement>(textFields)]
  const hasTyped = fields.some(({ value, readOnly }) => value.trim() !== '' && !readOnly)
  if (!hasTyped) location.replace(signInPathOfPage())
}
