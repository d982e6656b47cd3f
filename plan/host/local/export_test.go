package local

// Untidy makes the next Settle look for garbage, whatever has changed.
func (h *Host) Untidy() { h.index.isTidy = false }
