/** Whether this process has the Node that the site needs. */
export function isFitNode(): boolean
