type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey' | 'repeat' | 'defaultPrevented'
>

/** Whether a key press opens the search: Ctrl+K, or Cmd+K on Apple devices, where Ctrl+K edits text. */
export function isSearchShortcut(press: KeyPress, platform: string): boolean {
  const { key, ctrlKey, metaKey, altKey, shiftKey, repeat, defaultPrevented } = press
  if (key.toLowerCase() !== 'k' || altKey || shiftKey || repeat || defaultPrevented) return false
  return /^(?:Mac|iP)/.test(platform) ? metaKey && !ctrlKey : ctrlKey && !metaKey
}
